/** The internals of the extension. Applications do not use these classes. */
@NullMarked
package io.trefoil.quarkus.runtime;

import org.jspecify.annotations.NullMarked;
