<script setup lang="ts">
import { computed, nextTick, onScopeDispose, ref, shallowReactive, watch } from 'vue'
import { bytesOf } from '../../storage/store'
import type { MediaFile } from '../../storage/store'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { canRecord, prepareSound, useMicrophone } from './recording'
import { t } from './words'

/** Speaking instead of typing: hold the button, or tap it to begin and again to finish. */
const props = defineProps<{
  /** The button is a cell of the parent's grid, and the rest appears in full rows when it is needed. */
  inline?: boolean
}>()
const sounds = defineModel<MediaFile[]>({ required: true })

const MOST = 3
const TAP_MS = 600
const isPossible = canRecord()
const whole = ref<HTMLElement>()
const add = (sound: MediaFile) => (sounds.value = [...sounds.value, sound])
const remove = (key: string) => (sounds.value = sounds.value.filter(each => each.key !== key))
const { state, secondsLeft, error, start, stop } = useMicrophone(add)

/** A new recording would otherwise appear behind the form's sticky button. */
function scrollToRecording() {
  if (state.value === 'idle') whole.value?.lastElementChild?.scrollIntoView({ block: 'nearest' })
}
watch(state, scrollToRecording, { flush: 'post' })

const isHeld = ref(false)
let recordsSince = 0
watch(state, () => (recordsSince = performance.now()))

function press({ target, pointerId, button }: PointerEvent) {
  if (button) return
  if (state.value !== 'idle') return stop()
  ;(target as Element).setPointerCapture(pointerId)
  isHeld.value = true
  void start()
}

/** After a tap, or letting go to answer the browser's question, it goes on until the next tap. */
function release() {
  if (isHeld.value && performance.now() - recordsSince > TAP_MS) stop()
  isHeld.value = false
}

/** A keyboard or a screen reader clicks without a pointer. */
function click({ detail }: MouseEvent) {
  if (detail) return
  if (state.value === 'idle') void start()
  else stop()
}

const label = computed(() => {
  if (state.value !== 'recording') return t.hold
  return isHeld.value ? t.release : t.tap
})
const hint = computed(() => {
  if (sounds.value.length >= MOST) return t.full(MOST)
  if (!isPossible) return t.cannotRecord
  if (!sounds.value.length) return t.how
  return secondsLeft.value ? t.recorded : t.timeIsUp
})

const isPicking = ref(false)
const picker = ref<HTMLInputElement>()

async function pick() {
  isPicking.value = true
  await nextTick()
  picker.value!.click()
}

async function attach() {
  const file = picker.value!.files?.[0]
  isPicking.value = false
  if (!file) return
  const sound = await prepareSound(file)
  error.value = typeof sound === 'string' ? sound : ''
  if (typeof sound !== 'string') add(sound)
}

const canAttach = computed(() => state.value !== 'recording' && sounds.value.length < MOST)
const isCollapsed = computed(() => props.inline && isPossible && !sounds.value.length && !error.value)
// While it is collapsed, the parent shows the button for attaching a file.
defineExpose({ pickFile: pick, attachLabel: computed(() => (isCollapsed.value && canAttach.value ? t.attach : '')) })

const addresses = shallowReactive(new Map<string, string>())
watch(
  sounds,
  async all => {
    for (const { key, type, bytes } of all) {
      const found = addresses.has(key) ? null : (bytes ?? (await bytesOf(key))?.bytes)
      if (found) addresses.set(key, URL.createObjectURL(new Blob([found], { type })))
    }
  },
  { immediate: true },
)
onScopeDispose(() => {
  for (const address of addresses.values()) URL.revokeObjectURL(address)
})
</script>

<template>
  <div ref="whole" class="recorder" :class="{ inline }">
    <button
      v-if="isPossible && sounds.length < MOST"
      type="button"
      class="button speak"
      :class="{ on: state === 'recording' }"
      @pointerdown="press"
      @pointerup="release"
      @pointercancel="isHeld = false"
      @click="click"
      @contextmenu.prevent
    >
      <svg viewBox="0 0 24 24" width="28" height="28" aria-hidden="true">
        <rect x="9" y="3" width="6" height="11" rx="3" /><path d="M5.5 11a6.5 6.5 0 0 0 13 0M12 17.5V21" />
      </svg>
      {{ label }}
    </button>
    <p v-if="!isCollapsed || state === 'recording'" class="below">
      <strong v-if="state === 'recording'" role="timer">{{ t.listening(secondsLeft) }}</strong>
      <span v-else class="soft" aria-live="polite"><b v-if="sounds.length">{{ t.ringFirst }}</b>{{ hint }}</span>
      <button v-if="canAttach" type="button" class="button plain" @click="pick">{{ t.attach }}</button>
    </p>
    <input v-if="isPicking" ref="picker" type="file" accept="audio/*,.m4a,.amr" hidden @change="attach">
    <ErrorMessage :error="error" />
    <div v-for="({ key }, index) in sounds" :key="key" class="sound">
      <audio :src="addresses.get(key)" :aria-label="t.recording(index + 1)" controls />
      <button type="button" class="button plain" :aria-label="t.removeRecording(index + 1)" @click="remove(key)">{{ t.remove }}</button>
    </div>
  </div>
</template>

<style scoped>
.recorder {
  display: grid;
  gap: var(--gap-1);
  grid-template-columns: minmax(0, 1fr);
}
.inline {
  display: contents;
}
.inline > :not(.speak) {
  grid-column: 1 / -1;
}
.speak {
  border: 0;
  background: var(--river-pale);
  color: var(--river-deep);
  /* stylelint-disable-next-line plugin/no-unsupported-browser-features -- only Safari without a touch screen lacks it */
  touch-action: none;
  -webkit-user-select: none;
  user-select: none;
}
.speak.on {
  background: var(--seal);
  color: var(--paper);
}
svg {
  fill: none;
  stroke: currentColor;
  stroke-linecap: round;
  stroke-width: 1.75;
  pointer-events: none;
}
.below,
.sound {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  min-height: var(--touch);
}
b {
  color: var(--ink);
}
.fault {
  overflow-wrap: anywhere;
}
audio {
  flex: 1 1 12rem;
  min-width: 0;
}
</style>
