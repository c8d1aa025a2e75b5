1:
  harmless:
    "docker build: drop": The task shows that a local image makes no difference to the cluster.
3:
  harmless:
    "vi: drop": Goals cannot read the page in an image. The task is about releasing a new tag.
    "vi: undo h1": Goals cannot read the page in an image. The task is about releasing a new tag.
4:
  harmless:
    "docker push: drop": The registry refuses the node either way. Task 5 needs the image, and has a hint for it.
