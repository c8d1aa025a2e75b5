// Tests which question a permission check asks, and how an expression reads the answer.
import { describe, expect, test } from 'vitest';
import { costOf, valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';
import { type AccessAnswer, type AccessQuestion, authorizerValue, requestResourceValue } from './authorizer.ts';

describe('checks', () => {
  const table = `
    authorizer.path('/a').check('get').allowed() => true
    authorizer.path('/a').check('put').allowed() => false
    authorizer.path('/a').check('get').errored() => false
    authorizer.path('/a').check('get').error() => ""
    authorizer.path('/a').check('put').errored() => true
    authorizer.path('/a').check('put').error() => "no route"
    authorizer.path('/a').check('get').reason() => "verb:get,path:/a"
    authorizer.group('apps').resource('r').subresource('s').namespace('ns').name('n').check('v').reason() => "verb:v,group:apps,resource:r,subresource:s,namespace:ns,name:n"
    authorizer.group('').resource('r').fieldSelector('f=1').labelSelector('l').check('v').reason() => "verb:v,resource:r,fieldSelector:f=1,labelSelector:l"
    authorizer.serviceAccount('ns', 'a.b').path('/').check('v').reason() => "verb:v,serviceAccount:{namespace:ns,name:a.b},path:/"
    requested.name('other').check('v').reason() => "verb:v,resource:pods,subresource:log,namespace:shop,name:other"
    authorizer.serviceAccount('ns', 'A') => error: Invalid service account name
    authorizer.serviceAccount('a.b', 'a') => error: Invalid service account namespace
    authorizer.group('').resource(' ') => error: resource must not be empty
    authorizer.path('') => error: path must not be empty
    authorizer.check('get') => error: no such overload: check(kubernetes.authorization.Authorizer, string)`;
  testLines(table, answerOf);
});

test('a selector costs as much as the most requirements that its length allows', () => {
  expect(costOf("requested.labelSelector('a=b,c')", variables())).toBe(1 + 10 + 1 + 3 * 50);
});

function answerOf(expression: string): string {
  return valueOf(expression, variables());
}

function variables() {
  const about = { group: '', resource: 'pods', subresource: 'log', namespace: 'shop', name: 'web' };
  return { authorizer: authorizerValue(decide), requested: requestResourceValue(decide, about) };
}

/** Allows `get`, fails for `put`, and repeats the question as its reason. */
function decide(question: AccessQuestion): AccessAnswer {
  const asked = JSON.stringify(question, (_, value: unknown) => (value === '' ? undefined : value));
  const reason = asked.slice(1, -1).replaceAll('"', '');
  return { isAllowed: question.verb === 'get', reason, ...(question.verb === 'put' ? { error: 'no route' } : {}) };
}
