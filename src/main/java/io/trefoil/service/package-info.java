/// The layer between the client protocols and the node: rights, rate limits, fairness and memory
/// limits. It does not depend on any protocol. Begin with [KeyService].
package io.trefoil.service;
