package io.trefoil.cli.backup.file;

import io.trefoil.client.http.Tls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import org.apache.commons.codec.digest.DigestUtils;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.InvalidObjectStateException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;

/// Backups in a bucket of Amazon S3, or of a server with the same API. The AWS SDK finds the
/// server, the region and the credentials in its usual variables and files.
final class S3Target implements BackupTarget {

  /// The pauses between attempts double up to this time. Only the timeout ends the attempts.
  private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

  private static final String STYLE = "AWS_S3_ADDRESSING_STYLE";

  /// Why this thread's request was last retried. The SDK's exception for a timeout does not tell.
  private static final ThreadLocal<RuntimeException> RETRIED = new ThreadLocal<>();

  /// Finds one provider's reason in the SDK's list of all that it has tried.
  private static final String WEB_IDENTITY_FAILURE =
      "(?s).*WebIdentityTokenFileCredentialsProvider\\(\\): (.*?), ProfileCredentialsProvider.*";

  private static final String PROFILE_FAILURE =
      "(?s).*\\): (.*?)(: ProfileFile\\(.*)?, ContainerCredentialsProvider\\(\\): .*";

  private final String bucket;
  private final String path;
  private final Duration timeout;
  private final Map<String, String> environment;

  /// The address of a server other than Amazon's, if a variable names one.
  private final Optional<String> server;

  private final S3Client client;

  /// @param path without a slash at either end; empty for the whole bucket
  S3Target(String bucket, String path, Duration timeout, Map<String, String> environment)
      throws IOException {
    this.bucket = bucket;
    this.path = path.isEmpty() ? "" : path + "/";
    this.timeout = timeout;
    this.environment = environment;
    this.server = variable("AWS_ENDPOINT_URL_S3").or(() -> variable("AWS_ENDPOINT_URL"));
    this.client = call("", this::connect);
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
  }

  /// Many other servers know neither Amazon's newer checksums, nor chunked uploads, nor buckets as
  /// host names. Most of them ignore the region.
  private S3Client connect() {
    var http = UrlConnectionHttpClient.builder();
    variable("AWS_CA_BUNDLE")
        .map(S3Target::trust)
        .ifPresent(trust -> http.tlsTrustManagersProvider(trust::getTrustManagers));
    Optional<Boolean> isPathStyle = isPathStyle();
    S3EndpointProvider usual = S3EndpointProvider.defaultProvider();
    RetryStrategy retries =
        DefaultRetryStrategy.standardStrategyBuilder()
            .useClientDefaults(false)
            .circuitBreakerEnabled(false)
            .maxAttempts(Integer.MAX_VALUE)
            .backoffStrategy(BackoffStrategy.exponentialDelay(FIRST_PAUSE, MAX_PAUSE))
            .retryOnException(S3Target::isWorthRetrying)
            .build();
    S3ClientBuilder builder =
        S3Client.builder()
            .httpClientBuilder(http)
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .endpointProvider(
                given ->
                    usual.resolveEndpoint(
                        given.toBuilder()
                            .forcePathStyle(isPathStyle.orElse(given.endpoint() != null))
                            .build()))
            .crossRegionAccessEnabled(true)
            .overrideConfiguration(calls -> calls.apiCallTimeout(timeout).retryStrategy(retries));
    if (server.isPresent()) {
      builder.region(
          variable("AWS_REGION")
              .or(() -> variable("AWS_DEFAULT_REGION"))
              .map(Region::of)
              .orElseGet(
                  new AwsRegionProviderChain(new AwsProfileRegionProvider(), () -> Region.US_EAST_1)
                      ::getRegion));
    }
    return builder.build();
  }

  /// Whether the bucket goes into the path, and not into the host name; empty if nobody has chosen.
  /// The SDK does not read this setting of the AWS command line.
  private Optional<Boolean> isPathStyle() {
    String style =
        variable(STYLE)
            .or(
                () ->
                    ProfileFile.defaultProfileFile()
                        .profile(ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow())
                        .flatMap(profile -> profile.property("s3.addressing_style")))
            .orElse("auto");
    return switch (style.strip().toLowerCase(Locale.ROOT)) {
      case "path" -> Optional.of(true);
      case "virtual" -> Optional.of(false);
      case "auto" -> Optional.empty();
      default ->
          throw new IllegalArgumentException(
              STYLE
                  + " or the profile's addressing_style is '"
                  + style
                  + "'; it must be virtual, path or auto");
    };
  }

  private static TrustManagerFactory trust(String authorities) {
    try {
      return Tls.trust(Optional.of(Path.of(authorities)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("AWS_CA_BUNDLE is wrong: " + e.getMessage(), e);
    }
  }

  /// The SDK's own conditions would also retry a certificate that is not trusted, until the
  /// timeout.
  private static boolean isWorthRetrying(Throwable failure) {
    RETRIED.set(failure instanceof RuntimeException known ? known : null);
    return failure instanceof AwsServiceException refusal
        ? List.of(408, 500, 502, 503, 504).contains(refusal.statusCode())
            || refusal.isThrottlingException()
            || refusal.isClockSkewException()
            || "RequestTimeout".equals(refusal.awsErrorDetails().errorCode())
        : comesFrom(IOException.class, failure) && !comesFrom(CertificateException.class, failure);
  }

  private static boolean comesFrom(Class<?> kind, Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(kind::isInstance);
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    String md5 = Base64.getEncoder().encodeToString(DigestUtils.md5(content));
    RequestBody body =
        RequestBody.fromContentProvider(
            () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
    call(
        name,
        () -> client.putObject(put -> put.bucket(bucket).key(path + name).contentMD5(md5), body));
  }

  /// The whole file is fetched at once. So the SDK can retry it, and no connection stays idle while
  /// a slow cluster takes the records.
  @Override
  public Optional<InputStream> get(String name) throws IOException {
    return call(
        name,
        () -> {
          try {
            return Optional.of(
                client
                    .getObjectAsBytes(get -> get.bucket(bucket).key(path + name))
                    .asInputStream());
          } catch (NoSuchKeyException _) {
            return Optional.empty();
          }
        });
  }

  @Override
  public List<String> list(String folder) throws IOException {
    String prefix = folder.isEmpty() ? path : path + folder + "/";
    return call(
        folder,
        () ->
            client
                .listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix).delimiter("/"))
                .stream()
                .flatMap(
                    page ->
                        Stream.concat(
                            page.commonPrefixes().stream().map(CommonPrefix::prefix),
                            page.contents().stream().map(S3Object::key)))
                .map(key -> key.substring(prefix.length()).replace("/", ""))
                .filter(name -> !name.isEmpty())
                .toList());
  }

  /// For an object that does not exist, Amazon answers 204, and Google 404.
  @Override
  public void delete(String name) throws IOException {
    try {
      call(name, () -> client.deleteObject(delete -> delete.bucket(bucket).key(path + name)));
    } catch (IOException e) {
      if (!(e.getCause() instanceof AwsServiceException refusal && refusal.statusCode() == 404)) {
        throw e;
      }
    }
  }

  @Override
  public String address(String name) {
    return ("s3://" + bucket + "/" + path + name).replaceFirst("/$", "");
  }

  @Override
  public void close() {
    client.close();
  }

  private <T> T call(String name, Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (InvalidObjectStateException e) {
      throw new ArchivedException(address(name), e);
    } catch (SdkException | UncheckedIOException | IllegalArgumentException e) {
      String message = address(name) + server.map(" at "::concat).orElse("") + ": " + cause(e);
      throw e instanceof ApiCallTimeoutException
          ? new InterruptedIOException(message)
          : new IOException(message, e);
    } finally {
      RETRIED.remove();
    }
  }

  private String cause(RuntimeException failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case ApiCallTimeoutException _ ->
          "the server did not answer within %d s (--retry-timeout)".formatted(timeout.toSeconds())
              + Optional.ofNullable(RETRIED.get())
                  .filter(last -> !(last instanceof ApiCallTimeoutException))
                  .map(last -> "; at the last attempt, " + cause(last))
                  .orElse("");
      case AwsServiceException refusal
          when List.of(400, 403, 404).contains(refusal.statusCode())
              && server.isPresent()
              && isPathStyle().isEmpty() ->
          cause(refusal)
              + "; if the server needs the bucket in the host name, set "
              + STYLE
              + "=virtual";
      case AwsServiceException refusal -> cause(refusal);
      case SdkException _ when message.startsWith("Unable to load credentials") ->
          variable("AWS_ROLE_ARN")
              .map(
                  role ->
                      "the role %s cannot be assumed: %s"
                          .formatted(role, message.replaceFirst(WEB_IDENTITY_FAILURE, "$1")))
              .orElse(
                  "no credentials were found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use an AWS profile or role."
                      + " About the profile, the AWS SDK says: "
                      + message.replaceFirst(PROFILE_FAILURE, "$1"));
      case SdkException _ when message.contains("PKIX path building") ->
          "the server's certificate is from an unknown authority; set AWS_CA_BUNDLE to a PEM file with the authority's certificate";
      case SdkException _ when message.startsWith("Unable to load region") ->
          "no region was found; set AWS_REGION, or AWS_ENDPOINT_URL_S3 for a server other than Amazon's";
      case SdkException _ when failure.getCause() instanceof IOException cause ->
          "the connection to the server failed: " + cause;
      default -> message;
    };
  }

  private static String cause(AwsServiceException refusal) {
    var details = refusal.awsErrorDetails();
    if ("NoSuchBucket".equals(details.errorCode())) {
      return "the bucket does not exist";
    }
    String answer =
        Stream.of(
                Integer.toString(refusal.statusCode()), details.errorCode(), details.errorMessage())
            .filter(Objects::nonNull)
            .collect(Collectors.joining(" "));
    return refusal.statusCode() == 401 || refusal.statusCode() == 403
        ? "the credentials are wrong, or do not allow this (" + answer + ")"
        : "the server answered " + answer;
  }
}
