# Kubernetes in Action uses it. Its removal is reported in luksa/kubernetes-in-action#37 and docker/hub-feedback#1672.
image: tutum/curl
withdrawn: Use curlimages/curl instead
