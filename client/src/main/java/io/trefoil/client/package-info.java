/** The Java client of Trefoil. Begin with {@link io.trefoil.client.Trefoil}. */
@NullMarked
package io.trefoil.client;

import org.jspecify.annotations.NullMarked;
