package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trefoil.redis.Bytes;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.RawResp;
import io.trefoil.resp.connection.NotOffered;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionCommandsTest extends TestPort {

  @Test
  void eachSettingCountsFromItsPlaceInAPipeline() throws IOException {
    RawResp client = start();
    client.expect("GET a; HELLO 3 SETNAME n; GET a; CLIENT GETNAME", "nil; %[*proto, :3*]; _; n");
    client.expect("HELLO 4; HELLO 2 X; GET a", "-NOPROTO *; -ERR Syntax *; _");
    client.expect("SET a 0; SELECT 1; SELECT 16; GET a", "+OK; +OK; -ERR DB index *; _");
    client.expect("CLIENT INFO; CLIENT ID", "*name=n db=1 resp=3\n; :1");
    client.expect("RESET; GET a; CLIENT GETNAME; AUTH any", "+RESET; 0; nil; +OK");
    client.expect("ECHO e; QUIT; DEL a", "e; +OK; " + RawResp.CLOSED);
    connect().expect("GET a", "0");
  }

  @Test
  void aClientThatHasQuitTakesNoMemoryFromOthers() throws IOException {
    start().expect("QUIT; PING", "+OK; " + RawResp.CLOSED);
    vertx.getEventLoopGroup().forEach(loop -> loop.submit(() -> {}).syncUninterruptibly());
    assertEquals(0, services.memory().answers().used());
  }

  @Test
  void onlyAValidTokenChangesTheSession() throws IOException {
    RawResp client = start("security.tokens=src/test/resources/guest.tokens");
    client.expect("PING; HELLO 3; HELLO 3 AUTH u x", "-NOAUTH *; -NOAUTH *; -WRONGPASS *");
    client.expect("AUTH u guest; AUTH x; GET a", "+OK; -WRONGPASS *; nil");
    client.expect("MULTI; GET a; INCR a; EXEC", "*; -NOPERM *");
    client.expect("RESET; GET a", "+RESET; -NOAUTH *");
    client.expect("HELLO 3 AUTH u guest; EXISTS a a a a a a a a a a a", "%[*]; :0");
    client.expect("RESET; EXISTS a a a a a a a a a a a", "+RESET; -ERR Protocol error: unauth*");
  }

  @Test
  void theServerDescribesItself() throws IOException {
    RawResp client = start();
    client.expect(
        "COMMAND INFO get none mset",
        "[[get, :2, [+readonly], :1, :1, :1, *], nil, [mset, :-3, [+write], :1, :-1, :2, *]]");
    client.expect(
        "COMMAND COUNT; COMMAND LIST; COMMAND",
        ":" + new PortCommands().all().size() + "; [*, exec, *]; [*[ping, *]]");
    client.expect("CONFIG GET save; CLIENT SETINFO lib-name x; TIME", "[]; +OK; [*, *]");
  }

  @Test
  void whatRedisCliAsksBeforeItInspectsKeysIsAnswered() throws IOException {
    start().expect("READONLY; READWRITE; CONFIG GET databases", "+OK; +OK; [databases, 16]");
  }

  @Test
  void whatIsNotOfferedSaysWhy() throws IOException {
    RawResp client = start();
    for (String command :
        List.of(
            "monitor",
            "BLPOP a 0",
            "XADD a",
            "SORT a",
            "CLUSTER SLOTS",
            "CLIENT TRACKING on",
            "CONFIG SET a b")) {
      client.expect(command, "-ERR * is not offered by Trefoil: *");
    }
    for (PortCommand offered : new PortCommands().all()) {
      String error = NotOffered.command(List.of(Bytes.of(offered.name()))).getMessage();
      assertFalse(error.contains("not offered"), error);
    }
  }
}
