// Recognises Compose files by their names.

/** In the order in which Compose looks for them. */
export const COMPOSE_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
export const DOCKERFILE_NAMES = ['Dockerfile', 'dockerfile', 'Containerfile'];
/** It also matches files that Compose reads only on request, such as docker-compose.prod.yml. */
export const COMPOSE_NAME = /compose[^/]*\.ya?ml$/i;
const OVERRIDE_NAMES = ['compose', 'docker-compose'].flatMap((name) => [
  `${name}.override.yml`,
  `${name}.override.yaml`,
]);

/** The files that Compose reads by itself among the `names` of a folder: the main one, and perhaps its override. */
export function usualComposeFiles(names: readonly string[]): readonly string[] {
  const [main, override] = [COMPOSE_NAMES, OVERRIDE_NAMES].map((list) => list.find((name) => names.includes(name)));
  return main === undefined ? [] : [main, override ?? []].flat();
}

/** The file among the `names` of a folder from which `kubelab init` would start. */
export function startingFile(names: readonly string[]): string | undefined {
  const other = names.find((name) => COMPOSE_NAME.test(name));
  return usualComposeFiles(names)[0] ?? other ?? DOCKERFILE_NAMES.find((name) => names.includes(name));
}

/** Whether a text that has no file name is meant for Compose. It may still have mistakes. */
export function looksLikeCompose(text: string): boolean {
  return /^\ufeff?services:/m.test(text) && !/^(?:apiVersion|kind):/m.test(text) && /\b(?:image|build):/.test(text);
}
