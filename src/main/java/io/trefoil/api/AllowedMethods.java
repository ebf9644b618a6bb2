package io.trefoil.api;

import io.trefoil.api.cluster.ClusterResource;
import io.trefoil.api.cluster.OperatorResource;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.kv.BatchResource;
import io.trefoil.api.kv.KeyValueRoute;

/// The value of the header Allow: which methods a path supports. The framework lists those of all
/// paths that look alike.
final class AllowedMethods {

  private AllowedMethods() {}

  static String of(RequestTarget target) {
    if (target.isUnder(KeyValueRoute.ROOT)) {
      return KeyValueRoute.METHODS;
    }
    if (target.path().equals(BatchResource.ROOT)) {
      return OperatorResource.METHODS;
    }
    boolean isOrder =
        target.isUnder(OperatorResource.MEMBERS)
            || !target.isUnder(ClusterResource.KEYS) && target.path().contains(":");
    return isOrder ? OperatorResource.METHODS : ClusterResource.METHODS;
  }
}
