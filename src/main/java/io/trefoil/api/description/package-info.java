/// The Swagger page. Quarkus serves the description that it shows, `META-INF/openapi.yaml`.
package io.trefoil.api.description;
