// Names of images as Docker shows them.

/** `docker.io/library/nginx:1.27` is `nginx:1.27`. */
export function shortImageName(full: string): string {
  return full.replace(/^docker\.io\/(?:library\/)?/, '');
}
