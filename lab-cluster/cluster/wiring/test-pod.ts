// Recognises the pod of `kubectl run --rm -i … -- wget web`. Its request is the user's action, although no session sends it.
const CLIENTS = /(?:^|\/)(?:wget|curl|nc|nslookup|dig|host)$/;

export function isTestCommand([program = '']: readonly string[], { stdinOnce }: { readonly stdinOnce?: boolean }): boolean {
  return stdinOnce === true && CLIENTS.test(program);
}
