# Builds the image for kubernetes.yaml. Run this in a checkout:
#
#   docker build -t odradek:0.6.0 -f tools/recipes/Dockerfile .
#   kind load docker-image odradek:0.6.0     # or: minikube image load, docker push
#
# To add your scenarios, derive an image: FROM odradek:0.6.0, COPY scenarios /scenarios.
FROM debian:bookworm AS build
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates git \
    && git config --global --add safe.directory /source
COPY . /source
# Debian's compiler and Python are too old.
RUN /source/tools/toolchain/install /opt/toolchain
ENV PATH=/opt/toolchain/bin:$PATH
RUN rm -rf /source/build && /source/tools/package --only archive /packages \
    && mkdir /opt/odradek && tar -xzf /packages/*.tar.gz -C /opt/odradek --strip-components 1

FROM debian:bookworm-slim
COPY --from=build /opt/odradek /opt/odradek
RUN ln -s /opt/odradek/bin/odradek /usr/local/bin/odradek
USER 1000
CMD ["odradek", "help"]
