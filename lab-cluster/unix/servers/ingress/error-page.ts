// The page with which nginx answers a request that it does not pass on.
import type { HttpResponse } from '../../http/server.ts';
import { titleOf } from '../nginx/reasons.ts';

export function errorPage(status: number): HttpResponse {
  const title = titleOf(status);
  const body = `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`;
  return { status, headers: [['Content-Type', 'text/html']], body };
}
