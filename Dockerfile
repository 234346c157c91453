# Builds a minimal image that contains only the static raftplay binary, license notices and CA certificates.
#   docker build -t raftplay .
#   docker run --rm -p 127.0.0.1:8080:8080 --read-only -v raftplay_data:/data raftplay
FROM golang:1.26 AS build
WORKDIR /src
COPY . .
ENV CGO_ENABLED=0
# The release tag embeds the WebAssembly module, so that "raftplay site" works in the image.
RUN --mount=type=cache,target=/go/pkg/mod --mount=type=cache,target=/root/.cache/go-build \
    go run -trimpath ./cmd/genwasm && \
    go build -trimpath -tags release -ldflags="-s -w" -o /out/raftplay ./cmd/raftplay
RUN mkdir /out/data

FROM scratch
COPY --from=build /out/raftplay /raftplay
COPY --from=build /src/web/site/third-party-notices.txt /
# The server needs these certificates to verify a PostgreSQL server with sslmode=verify-full.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
# The server writes only to /data. Its worker processes are copies of /raftplay.
COPY --from=build --chown=65532:65532 --chmod=0700 /out/data /data
VOLUME /data
USER 65532:65532
EXPOSE 8080
HEALTHCHECK --interval=30s --timeout=3s --start-period=5s CMD ["/raftplay", "health"]
ENTRYPOINT ["/raftplay"]
CMD ["serve", "--addr", ":8080", "--data", "/data"]
