# Quorate as an image, without a registry:
#   deploy/packaging/package && podman build --tag quorate --file Containerfile deploy/target/packages
FROM scratch AS unpacked
ARG TARGETARCH
ADD quorate-*-linux-${TARGETARCH}.tar.gz /

FROM scratch
ARG TARGETARCH
ADD image-base-${TARGETARCH}.tar /
COPY --from=unpacked /quorate-*/ /usr/
USER 65532:65532
VOLUME /var/lib/quorate
ENTRYPOINT ["/usr/bin/quorate"]
CMD ["serve"]
