package io.trefoil.api;

import io.trefoil.api.cluster.ClusterResource;
import jakarta.inject.Singleton;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.util.regex.Pattern;

/// Answers a HEAD request as a GET, so that it gets the same headers. The server library leaves the
/// body out. The framework itself would not make a body for HEAD, and so would not know its length.
/// The stream of events has no length and never ends, so only its headers are sent.
@Provider
@PreMatching
@Singleton
public class HeadRequests implements ContainerRequestFilter {

  private static final Pattern EVENTS = Pattern.compile(ClusterResource.EVENTS + "/*");

  @Override
  public void filter(ContainerRequestContext request) {
    if (!request.getMethod().equals(HttpMethod.HEAD)) {
      return;
    }
    if (EVENTS.matcher(request.getUriInfo().getPath()).matches()) {
      request.abortWith(Response.ok().type(MediaType.SERVER_SENT_EVENTS_TYPE).build());
    } else {
      request.setMethod(HttpMethod.GET);
    }
  }
}
