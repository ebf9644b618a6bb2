/** The internals of the extension. Applications do not use these classes. */
package io.trefoil.quarkus.runtime;
