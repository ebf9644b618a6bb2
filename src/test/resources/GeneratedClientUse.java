import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.ClusterApi;
import org.openapitools.client.api.KeysAndValuesApi;
import org.openapitools.client.model.Batch;
import org.openapitools.client.model.BatchOperation;
import org.openapitools.client.model.BatchOperation.MethodEnum;

/// Uses the client that openapi-generator has made. DescriptionIT runs this with a node's address.
void main(String[] arguments) throws Exception {
  var client = new ApiClient();
  client.updateBaseUri(arguments[0]);
  var keys = new KeysAndValuesApi(client);
  String key = "made/a b";
  String time = "60s";

  keys.createValue(key, null, null, null, time, "first");
  keys.putValue(key, null, null, null, null, "1h", time, "grün");
  IO.println("get: " + Files.readString(keys.getValue(key, null, null, time).toPath()));

  var put = new BatchOperation().method(MethodEnum.PUT).key("made/folder/c").value("1");
  var get = new BatchOperation().method(MethodEnum.GET).key("made/none");
  var outcomes = keys.runBatch(new Batch().operations(List.of(put, get)), null, time).getOutcomes();
  IO.println("batch: " + outcomes.get(0).getStatus() + " " + outcomes.get(1).getOutcome());

  var page = keys.listKeys("made/", "/", null, null, null, null, null, null, null, null, time);
  var first = page.getKeys().getFirst();
  IO.println("list: " + first.getKey() + " " + first.getSize() + " " + page.getPrefixes());
  IO.println(
      "count: "
          + keys.listKeys("made/", null, "a", "z", true, null, null, null, null, true, time)
              .getCount());
  IO.println("sum: " + keys.addToValue("counted", 2L, null, null, null, null, null, null, time));
  IO.println("watch: " + keys.watchKeys(key, null, null, null, time, null).getResumed());
  IO.println("cluster: " + new ClusterApi(client).getCluster().getMembers().getFirst().getName());

  keys.deleteValue(key, null, null, null, time);
  try {
    keys.getValue(key, null, null, time);
  } catch (ApiException refusal) {
    IO.println("deleted: " + refusal.getCode());
  }
}
