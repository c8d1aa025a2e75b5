// Reads what a Status says only in Kubernetes' own message.
import type { Status } from '../../api/shared/errors/status.ts';

/** Kubernetes' message, without the parts that repeat the request. */
export function plainMessage({ message = '' }: Pick<Status, 'message'>): string {
  return message
    .replace(/^Internal error occurred: /, '')
    .replace(/^[\w.]* (?:"[^"]*" )?is (?:invalid|forbidden): /, '')
    .replace(
      /^(\w*[Pp]olicy '[^']*') with binding '[^']*' denied request: (?:expression '.*' resulted in error: )?/s,
      '$1: ',
    )
    .replace(/failed to call webhook: (?:Post "[^"]*": )?| in API group "[^"]*"/, '')
    .replace(/(Invalid value: )\{(?:(?!\}: ).){60,}\}(?=: )/g, '$1{…}')
    .replace(/ \((?:pod or )?containers? [^)]*\)/g, '')
    .replace(/\n.*/s, '');
}

export function quotesName(message: string, name: string): boolean {
  return message.includes(`"${name}"`);
}

/** Such a message cannot name the object. */
export function isUndecodable(message: string): boolean {
  return message.includes(' cannot be handled as ');
}

/** Further lines are a diff. The API server also prints a whole pod template before the cause. */
export function firstLine(message: string): string {
  return message.replace(/\n.*/s, '').replace(/(Invalid value: )\{.{200,}?\}(?=: [a-z])/g, '$1{…}');
}
