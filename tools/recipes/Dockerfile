# Builds the image for kubernetes.yaml. Run this in a checkout:
#
#   docker build -t odradek:0.5.0 -f tools/recipes/Dockerfile .
#   kind load docker-image odradek:0.5.0     # or: minikube image load, docker push
#
# To add your scenarios, derive an image: FROM odradek:0.5.0, COPY scenarios /scenarios.
FROM debian:bookworm AS build
RUN apt-get update && apt-get install -y --no-install-recommends git \
    && git config --global --add safe.directory /source
COPY . /source
RUN rm -rf /source/build && /source/tools/package --only archive /packages \
    && mkdir /opt/odradek && tar -xzf /packages/*.tar.gz -C /opt/odradek --strip-components 1

FROM debian:bookworm-slim
COPY --from=build /opt/odradek /opt/odradek
RUN ln -s /opt/odradek/bin/odradek /usr/local/bin/odradek
USER 1000
CMD ["odradek", "help"]
