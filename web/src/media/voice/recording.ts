import { onScopeDispose, ref, watch, type Ref } from 'vue'
import { uuid } from '../../lib/uuid'
import { type MediaFile } from '../../storage/store'
import { filesInProgress } from '../progress'
import { t } from './words'

const MAX_RECORDING_S = 60
const MIN_RECORDING_MS = 700
/** A minute is 240 KB. */
const BITS_PER_S = 32_000
/** Mirrors the server's checks in `gateway/media/inspection.py` and `sound.py`. */
const ACCEPTED_SIGNATURES = /^(.{4}ftyp|ID3|\xff[\xe2\xe3\xf0-\xf3\xf8-\xfb]|RIFF.{4}WAVE|OggS|#!AMR|fLaC|.E\xdf\xa3)/s
const MAX_FILE_BYTES = 60 * 1024 * 1024
const MAX_FILE_S = 301
const METADATA_TIMEOUT_MS = 3000

/** A browser records only over TLS, or on the machine itself. */
export const canRecord = (): boolean => !!navigator.mediaDevices?.getUserMedia && 'MediaRecorder' in window

const toMediaFile = async (sound: Blob): Promise<MediaFile> => ({
  key: uuid(),
  // Some browsers call any WebM or 3GP a video, which would be sent only after its report.
  type: sound.type.replace(/^video/, 'audio') || 'audio/mp4',
  size: sound.size,
  bytes: await sound.arrayBuffer(),
  preview: '',
})

/** Prepare a sound file for upload, or return why the server would refuse it. */
export async function prepareSound(file: File): Promise<MediaFile | string> {
  filesInProgress.value++
  try {
    const head = String.fromCharCode(...new Uint8Array(await file.slice(0, 16).arrayBuffer()))
    if (!ACCEPTED_SIGNATURES.test(head)) return t.noSound(file.name)
    if (file.size > MAX_FILE_BYTES || (await readDurationS(file)) > MAX_FILE_S) return t.tooLong(file.name)
    return await toMediaFile(file)
  } finally {
    filesInProgress.value--
  }
}

/** Return how long a file plays; 0 if this device cannot tell. */
async function readDurationS(file: File): Promise<number> {
  const sound = new Audio(URL.createObjectURL(file))
  await new Promise(resolve => {
    sound.onloadedmetadata = sound.onerror = resolve
    setTimeout(resolve, METADATA_TIMEOUT_MS)
  })
  URL.revokeObjectURL(sound.src)
  return Number.isFinite(sound.duration) ? sound.duration : 0
}

export interface Microphone {
  /** While it is `opening`, the browser may be asking for permission. */
  state: Ref<'idle' | 'opening' | 'recording'>
  secondsLeft: Ref<number>
  error: Ref<string>
  start: () => Promise<void>
  stop: () => void
}

/** Record up to a minute at a time. While recording, the microphone is open and forms cannot be sent. */
export function useMicrophone(onRecorded: (sound: MediaFile) => void): Microphone {
  const state: Microphone['state'] = ref('idle')
  const secondsLeft = ref(MAX_RECORDING_S)
  const error = ref('')
  let recorder: MediaRecorder | undefined
  let isDisposed = false

  async function start(): Promise<void> {
    if (state.value !== 'idle') return
    state.value = 'opening'
    error.value = ''
    secondsLeft.value = MAX_RECORDING_S
    let stream: MediaStream | undefined
    try {
      // A complaint about noise needs the noise.
      stream = await navigator.mediaDevices.getUserMedia({ audio: { noiseSuppression: false } })
      if (!isDisposed) await record(stream)
    } catch {
      error.value = t.noMicrophone
    } finally {
      for (const track of stream?.getTracks() ?? []) track.stop()
      state.value = 'idle'
    }
  }

  async function record(stream: MediaStream): Promise<void> {
    const running = (recorder = new MediaRecorder(stream, { audioBitsPerSecond: BITS_PER_S }))
    const chunks: Blob[] = []
    running.ondataavailable = ({ data }) => chunks.push(data)
    running.start()
    state.value = 'recording'
    const startedAt = performance.now()
    const countdown = setInterval(() => {
      secondsLeft.value = Math.max(0, Math.ceil(MAX_RECORDING_S - (performance.now() - startedAt) / 1000))
    }, 200)
    filesInProgress.value++
    try {
      await new Promise(resolve => (running.onstop = resolve))
      const sound = new Blob(chunks, { type: chunks[0]?.type ?? '' })
      if (!sound.size || performance.now() - startedAt < MIN_RECORDING_MS) error.value = t.tooShort
      else onRecorded(await toMediaFile(sound))
    } finally {
      clearInterval(countdown)
      filesInProgress.value--
    }
  }

  function stop(): void {
    if (recorder?.state === 'recording') recorder.stop()
  }

  watch(secondsLeft, seconds => {
    if (!seconds) stop()
  })
  // An incoming call or a locked screen ends the recording and keeps it.
  document.addEventListener('visibilitychange', stop)
  onScopeDispose(() => {
    isDisposed = true
    document.removeEventListener('visibilitychange', stop)
    stop()
  })
  return { state, secondsLeft, error, start, stop }
}
