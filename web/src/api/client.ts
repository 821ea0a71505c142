/** The typed client: path, method, body and answer are checked against the OpenAPI document. */
import { call, problemOf, send, type Options } from './call'
import type { Answer, Method, Requirements, Target } from './routes'

type OptionsOf<T, M extends Method> = Omit<Options, 'method' | 'body'> & Requirements<T, M>
type Rest<T, M extends Method> =
  object extends OptionsOf<T, M> ? [options?: OptionsOf<T, M>] : [options: OptionsOf<T, M>]
type Request<M extends Method> = <T extends Target<M>>(target: T, ...rest: Rest<NoInfer<T>, M>) => Promise<Answer<T, M>>

const request = <M extends Method>(method: M) =>
  ((target: string, options?: Options) =>
    call(target, { ...options, method: method.toUpperCase() as Uppercase<M> })) as Request<M>

/** Each of these sends a request and returns its answer. Throws: Problem, Unreachable. */
export const api = { get: request('get'), post: request('post'), put: request('put'), delete: request('delete') }

/** Send a GET request and return the response, whatever its status and type. Throws: Unreachable. */
export const getResponse: (target: Target<'get'>) => Promise<Response> = send

/** Download a file to the device, in the language of the page. Throws: Problem, Unreachable. */
export function download(target: Target<'get'>, options?: Pick<Options, 'timeoutS'>, name?: string): Promise<void>
export function download<T extends Target<'post'>>(
  target: T,
  options: OptionsOf<NoInfer<T>, 'post'>,
  name?: string,
): Promise<void>
export async function download(target: string, options: object = {}, name?: string): Promise<void> {
  const response = await send(target, options)
  if (!response.ok) throw await problemOf(response)
  save(await response.blob(), name ?? response.headers.get('Content-Disposition')?.split('"')[1] ?? '')
}

/** Save a file on the device. */
export function save(file: Blob, name: string): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(file)
  link.download = name
  // Inside WeChat the page has to see the click.
  document.body.appendChild(link).click()
  link.remove()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}
