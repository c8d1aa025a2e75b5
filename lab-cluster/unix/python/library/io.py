# Files that exist only in memory.
class StringIO:
    def __init__(self, text=''):
        self._text, self._at = text, 0
    def write(self, text):
        self._text += text
        return len(text)
    def getvalue(self):
        return self._text
    def read(self):
        rest, self._at = self._text[self._at:], len(self._text)
        return rest
    def __iter__(self):
        return iter([line + '\n' for line in self.read().split('\n')[:-1]])
