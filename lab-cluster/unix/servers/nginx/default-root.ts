// The folder from which nginx serves if its configuration names none. The official image doesn't have it.
export const DEFAULT_ROOT = '/etc/nginx/html';
