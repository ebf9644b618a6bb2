/// Who is at the other end of an HTTP request: its caller, and its certificate.
package io.trefoil.api.access;
