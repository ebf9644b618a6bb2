/// Measures what HTTP connections make a node hold, and counts it in the budgets of the service.
package io.trefoil.api.memory;
