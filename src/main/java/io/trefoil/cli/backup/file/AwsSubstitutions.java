package io.trefoil.cli.backup.file;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import software.amazon.awssdk.checksums.SdkChecksum;
import software.amazon.awssdk.checksums.spi.ChecksumAlgorithm;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4aHttpSigner;

/// For the native executable: replaces the methods of the AWS SDK that refer to its optional C
/// library, which Trefoil neither has nor needs. The builder refuses references to missing classes.
@SuppressWarnings("DoNotCallSuggester") // Only the builder of the native executable uses them.
final class AwsSubstitutions {

  private AwsSubstitutions() {}

  static UnsupportedOperationException missing() {
    return new UnsupportedOperationException("this feature of S3 needs the AWS Common Runtime");
  }

  @TargetClass(className = "software.amazon.awssdk.checksums.internal.ChecksumProvider")
  static final class Checksums {

    private Checksums() {}

    @Substitute
    static SdkChecksum createCrtCrc32C() {
      throw missing();
    }

    @Substitute
    static SdkChecksum crc64NvmeCrtImplementation() {
      throw missing();
    }

    @Substitute
    static SdkChecksum crtXxHash(ChecksumAlgorithm algorithm) {
      throw missing();
    }
  }

  @TargetClass(AwsV4aHttpSigner.class)
  static final class MultiRegionSigner {

    private MultiRegionSigner() {}

    @Substitute
    static AwsV4aHttpSigner create() {
      throw missing();
    }
  }
}
