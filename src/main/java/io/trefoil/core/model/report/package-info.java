/// What the hosts of nodes tell each other for people to look at. The core only carries it.
package io.trefoil.core.model.report;
