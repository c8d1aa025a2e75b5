resources:
  - ../base
namespace: staging
