package io.trefoil.cli.backup.file;

/// The content of one complete file, in numbers.
///
/// @param name the name of the file
/// @param records the number of records
/// @param bytes the size of their keys and values
/// @param sha256 the checksum of the file, in hexadecimal digits
public record FileSummary(String name, long records, long bytes, String sha256) {}
