declare const process: {
  env: Record<string, string | undefined>
  getBuiltinModule(name: 'child_process'): { execFileSync(file: string, args: string[], options: object): string }
}

/** Return what `tests/support/for_vitest.py` makes with the server's own code. */
export function askPython<Answer>(name: 'shared' | 'bundles'): Answer {
  const { execFileSync } = process.getBuiltinModule('child_process')
  const python = process.env.PYTHON ?? '.venv/bin/python'
  return JSON.parse(execFileSync(python, ['-m', 'tests.support.for_vitest', name], { cwd: '..', encoding: 'utf8' }))
}
