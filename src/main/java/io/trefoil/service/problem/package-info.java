/// Errors as RFC 9457 problem documents: their names, their statuses, and what each says about the
/// operation. Begin with [ProblemKind].
package io.trefoil.service.problem;
