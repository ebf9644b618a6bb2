/** The Java client of Trefoil. Begin with {@link io.trefoil.client.Trefoil}. */
package io.trefoil.client;
