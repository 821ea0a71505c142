<script setup lang="ts">
import { computed, nextTick, onScopeDispose, ref, shallowReactive, watch } from 'vue'
import { bytesOf } from '../../storage/store'
import type { MediaFile } from '../../storage/store'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { canRecord, prepareSound, useMicrophone } from './recording'
import { t } from './words'

/** Speaking instead of typing: hold the button, or tap it to begin and again to finish. */
const sounds = defineModel<MediaFile[]>({ required: true })

const MOST = 3
const TAP_MS = 600
const isPossible = canRecord()
const whole = ref<HTMLElement>()
const add = (shot: MediaFile) => (sounds.value = [...sounds.value, shot])
const remove = (key: string) => (sounds.value = sounds.value.filter(each => each.key !== key))
const { state, leftS, fault, start, stop } = useMicrophone(add)

// A new recording would appear behind the button that sticks to the bottom.
watch(state, now => now === 'idle' && whole.value?.lastElementChild?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
})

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

const label = computed(() => (state.value !== 'recording' ? t.hold : isHeld.value ? t.release : t.tap))
const hint = computed(() => {
  if (sounds.value.length >= MOST) return t.full(MOST)
  if (!isPossible) return t.cannotRecord
  if (!sounds.value.length) return t.how
  return leftS.value ? t.recorded : t.timeIsUp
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
  const shot = await prepareSound(file)
  fault.value = typeof shot === 'string' ? shot : ''
  if (typeof shot !== 'string') add(shot)
}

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
  <div ref="whole" class="recorder">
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
    <p class="below">
      <strong v-if="state === 'recording'" role="timer">{{ t.listening(leftS) }}</strong>
      <span v-else class="soft" aria-live="polite"><b v-if="sounds.length">{{ t.ringFirst }}</b>{{ hint }}</span>
      <button v-if="state !== 'recording' && sounds.length < MOST" type="button" class="button plain" @click="pick">{{ t.attach }}</button>
    </p>
    <input v-if="isPicking" ref="picker" type="file" accept="audio/*,.m4a,.amr" hidden @change="attach">
    <ErrorMessage :error="fault" />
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
.speak {
  gap: var(--gap-2);
  min-height: 4rem;
  border: 0;
  border-radius: var(--rounder);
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
