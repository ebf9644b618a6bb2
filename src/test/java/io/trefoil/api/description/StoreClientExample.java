package io.trefoil.api.description;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/// The client of docs/guides/languages.md for Quarkus.
@Path("/v1/kv")
interface StoreClientExample {

  @GET
  @Path("{key}")
  Response get(@PathParam("key") String key);

  @PUT
  @Path("{key}")
  @Consumes(MediaType.TEXT_PLAIN)
  Response put(@PathParam("key") String key, @HeaderParam("If-Match") String tag, String value);
}
