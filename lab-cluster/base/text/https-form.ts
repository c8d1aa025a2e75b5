// The one rule of all downloading programs for an address that begins with http://.

/**
 * Simplified: downloads need HTTPS, which most public hosts also offer at their default port. An address with a port or
 * a login stays as it is, and so does one without a path.
 */
export function httpsFormOf(url: string): string {
  return url.replace(/^http(?=:\/\/[^/:@]+\/)/, 'https');
}

export function noteOnHttpsForm(program: string): string {
  return `downloads need HTTPS, so ${program} tries this address with https://.`;
}
