package ariadne.etcd;

import ariadne.client.AriadneClient;
import ariadne.etcd.api.EtcdApi.CompactionRequest;
import ariadne.etcd.api.EtcdApi.CompactionResponse;
import ariadne.etcd.api.EtcdApi.DeleteRangeRequest;
import ariadne.etcd.api.EtcdApi.DeleteRangeResponse;
import ariadne.etcd.api.EtcdApi.PutRequest;
import ariadne.etcd.api.EtcdApi.PutResponse;
import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RangeResponse;
import ariadne.etcd.api.EtcdApi.RequestOp;
import ariadne.etcd.api.EtcdApi.ResponseHeader;
import ariadne.etcd.api.EtcdApi.TxnRequest;
import ariadne.etcd.api.EtcdApi.TxnResponse;
import ariadne.etcd.api.KVGrpc;
import ariadne.kv.OperationResult.KeyPutResult;
import ariadne.kv.OperationResult.RangeDeleteResult;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.OperationResult.TxnResult;
import ariadne.kv.Txn;
import com.google.protobuf.MessageLite;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** etcd's KV service: keys and transactions. */
final class KvService extends KVGrpc.KVImplBase {
  /** What etcd adds to a request before it compares the size: the id, and the kind. */
  private static final int ENVELOPE_BYTES = 18;

  private final AriadneClient client;
  private final WholeAnswers answers;
  private final ResponseHeaders headers;
  private final int maxTxnOperations;
  private final int maxRequestBytes;

  KvService(
      AriadneClient client, WholeAnswers answers, ResponseHeaders headers, ServiceFlags flags) {
    this.client = client;
    this.answers = answers;
    this.headers = headers;
    this.maxTxnOperations = flags.maxTxnOperations();
    this.maxRequestBytes = flags.maxRequestBytes();
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
    execute(
        response,
        request,
        () -> Txn.of(ApiMessages.read(request)),
        (header, result) ->
            ApiMessages.response(header, request, (RangeReadResult) result.results().getFirst()));
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> response) {
    execute(
        response,
        request,
        () -> Txn.of(ApiMessages.put(request)),
        (header, result) ->
            ApiMessages.response(header, (KeyPutResult) result.results().getFirst()));
  }

  @Override
  public void deleteRange(
      DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> response) {
    execute(
        response,
        request,
        () -> Txn.of(ApiMessages.delete(request)),
        (header, result) ->
            ApiMessages.response(header, (RangeDeleteResult) result.results().getFirst()));
  }

  @Override
  public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
    execute(
        response,
        request,
        () -> {
          checkOperations(request, maxTxnOperations);
          Txn txn = ApiMessages.txn(request);
          ChangedKeys.check(txn);
          return txn;
        },
        (header, result) -> ApiMessages.response(header, request, result));
  }

  /** The memory of old versions is free at once, so there is no difference for "physical". */
  @Override
  public void compact(CompactionRequest request, StreamObserver<CompactionResponse> response) {
    Responses.answer(
        response,
        () -> client.compact(request.getRevision()),
        outcome ->
            CompactionResponse.newBuilder()
                .setHeader(headers.of(Responses.committed(outcome).revision()))
                .build());
  }

  private <T> void execute(
      StreamObserver<T> response,
      MessageLite request,
      Supplier<Txn> toTxn,
      BiFunction<ResponseHeader, TxnResult, T> withHeader) {
    Responses.answer(
        response,
        () -> {
          Txn txn = toTxn.get();
          boolean readsAnyState =
              request instanceof RangeRequest range
                  ? range.getSerializable()
                  : request instanceof TxnRequest operations && isSerializable(operations);
          if (!txn.isReadOnly() && request.getSerializedSize() + ENVELOPE_BYTES > maxRequestBytes) {
            throw EtcdError.REQUEST_TOO_LARGE.exception();
          }
          return answers.txn(
              txn,
              !readsAnyState,
              committed -> withHeader.apply(headers.of(committed.revision()), committed.result()));
        },
        Supplier::get);
  }

  /** Whether it only has reads for which an old state will do. As in etcd, they stand alone. */
  private static boolean isSerializable(TxnRequest request) {
    return Stream.of(request.getSuccessList(), request.getFailureList())
        .flatMap(List::stream)
        .allMatch(operation -> operation.getRequestRange().getSerializable());
  }

  /**
   * As in etcd, each of the three lists may be that long. A nested transaction has what the longest
   * one leaves.
   */
  private static void checkOperations(TxnRequest request, int most) {
    int longest =
        Math.max(
            request.getCompareCount(),
            Math.max(request.getSuccessCount(), request.getFailureCount()));
    if (longest > most) {
      throw EtcdError.TOO_MANY_OPERATIONS.exception();
    }
    for (List<RequestOp> operations : List.of(request.getSuccessList(), request.getFailureList())) {
      for (RequestOp operation : operations) {
        checkOperations(operation.getRequestTxn(), most - longest);
      }
    }
  }
}
