# Regular expressions and their matches.
import _re

IGNORECASE = I = 2
MULTILINE = M = 8
DOTALL = S = 16

class Match:
    def __init__(self, text, found):
        self.string, self._spans, self._names = text, found[0], found[1]
    def span(self, group=0):
        span = self._names[group] if isinstance(group, str) else self._spans[group]
        return (-1, -1) if span is None else span
    def start(self, group=0):
        return self.span(group)[0]
    def end(self, group=0):
        return self.span(group)[1]
    def _text(self, group):
        start, end = self.span(group)
        return None if start < 0 else self.string[start:end]
    def group(self, *groups):
        if len(groups) > 1:
            return tuple([self._text(group) for group in groups])
        return self._text(groups[0] if groups else 0)
    def groups(self, default=None):
        return tuple([default if self._text(group) is None else self._text(group) for group in range(1, len(self._spans))])
    def groupdict(self):
        return {name: self._text(name) for name in self._names}
    def __getitem__(self, group):
        return self._text(group)
    def __repr__(self):
        return '<re.Match object; span=%r, match=%r>' % (self.span(), self.group())

class Pattern:
    def __init__(self, pattern, flags=0):
        self.pattern = pattern
        self._flags = ('i' if flags & 2 else '') + ('m' if flags & 8 else '') + ('s' if flags & 16 else '')
    def search(self, text, start=0):
        found = _re.find(self.pattern, self._flags, text, start)
        return None if found is None else Match(text, found)
    def match(self, text):
        found = _re.find('(?<![^])(?:' + self.pattern + ')', self._flags, text, 0)
        return None if found is None else Match(text, found)
    def fullmatch(self, text):
        found = _re.find('(?<![^])(?:' + self.pattern + ')(?![^])', self._flags, text, 0)
        return None if found is None else Match(text, found)
    def finditer(self, text):
        start = 0
        while start <= len(text):
            match = self.search(text, start)
            if match is None:
                return
            yield match
            start = match.end() + (1 if match.end() == match.start() else 0)
    def findall(self, text):
        return [match.group() if len(match._spans) == 1 else match.group(1) if len(match._spans) == 2 else match.groups('') for match in self.finditer(text)]
    def sub(self, by, text, count=0):
        made, at = '', 0
        for index, match in enumerate(self.finditer(text)):
            if count and index >= count:
                break
            made += text[at:match.start()] + (by(match) if callable(by) else _fill(by, match))
            at = match.end()
        return made + text[at:]
    def split(self, text, maxsplit=0):
        parts, at = [], 0
        for index, match in enumerate(self.finditer(text)):
            if maxsplit and index >= maxsplit:
                break
            parts += [text[at:match.start()]] + list(match.groups())
            at = match.end()
        return parts + [text[at:]]

def _fill(by, match):
    made = by.replace('\\n', '\n').replace('\\t', '\t')
    for group in range(len(match._spans)):
        made = made.replace('\\g<%d>' % group, match.group(group) or '').replace('\\%d' % group, match.group(group) or '')
    for name in match._names:
        made = made.replace('\\g<%s>' % name, match.group(name) or '')
    return made

def compile(pattern, flags=0):
    return pattern if isinstance(pattern, Pattern) else Pattern(pattern, flags)
def search(pattern, text, flags=0):
    return compile(pattern, flags).search(text)
def match(pattern, text, flags=0):
    return compile(pattern, flags).match(text)
def fullmatch(pattern, text, flags=0):
    return compile(pattern, flags).fullmatch(text)
def findall(pattern, text, flags=0):
    return compile(pattern, flags).findall(text)
def finditer(pattern, text, flags=0):
    return compile(pattern, flags).finditer(text)
def sub(pattern, by, text, count=0, flags=0):
    return compile(pattern, flags).sub(by, text, count)
def split(pattern, text, maxsplit=0, flags=0):
    return compile(pattern, flags).split(text, maxsplit)
def escape(text):
    return ''.join([c if c.isalnum() or c == '_' else '\\' + c for c in text])
