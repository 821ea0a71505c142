/** The typed client: path, method, body and answer are checked against the OpenAPI document. */
import { call, readProblem, send, type Options } from './call'
import { sendCommand } from './command'
import type { Answer, Body, BodyAnd, Method, Target } from './routes'

export type RequestOptions = Pick<Options, 'headers' | 'keepalive' | 'timeoutS' | 'version'>
type WithoutBody<M extends Method> = <T extends Target<M>>(target: T, options?: RequestOptions) => Promise<Answer<T, M>>
export type WithBody<M extends Method, O = RequestOptions> = <T extends Target<M>>(
  target: T,
  ...rest: BodyAnd<O, NoInfer<T>, M>
) => Promise<Answer<T, M>>

/** Each of these sends a request and returns the response's body. Throws: Problem, Unreachable. */
export const api = {
  get: call as WithoutBody<'get'>,
  post: sendCommand as unknown as WithBody<'post'>,
  put: ((path: string, body?: object) => sendCommand(path, body, { method: 'PUT' })) as WithBody<'put', never>,
  delete: ((path: string, options?: Options) => call(path, { ...options, method: 'DELETE' })) as WithoutBody<'delete'>,
}

/** Send a command from a queue that stores its own idempotency keys. Pages use `api.post` or `useForm`. */
export const postWithKey = sendCommand as unknown as WithBody<'post', RequestOptions & { key: string }>

/** Send a GET request and return the response, whatever its status and type. Throws: Unreachable. */
export const getResponse: (target: Target<'get'>) => Promise<Response> = send

/** Download a file to the device, in the language of the page. Throws: Problem, Unreachable. */
export function download(target: Target<'get'>, options?: Pick<Options, 'timeoutS'>, name?: string): Promise<void>
export function download<T extends Target<'post'>>(
  target: T,
  options: RequestOptions & { body: Body<NoInfer<T>> },
  name?: string,
): Promise<void>
export async function download(target: string, options: object = {}, name?: string): Promise<void> {
  const response = await send(target, options)
  if (!response.ok) throw await readProblem(response)
  save(await response.blob(), name ?? response.headers.get('Content-Disposition')?.split('"')[1] ?? '')
}

/** Save a file on the device. */
export function save(file: Blob, name: string): void {
  const address = URL.createObjectURL(file)
  saveFrom(address, name)
  setTimeout(() => URL.revokeObjectURL(address), 60_000)
}

/** Have the browser download an address, as a file of this `name` or else of the name that the server gives. */
export function saveFrom(address: string, name = ''): void {
  const link = document.createElement('a')
  link.href = address
  link.download = name
  document.body.appendChild(link).click()
  link.remove()
}
