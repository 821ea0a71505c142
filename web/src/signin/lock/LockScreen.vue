<script setup lang="ts">
import { onMounted, onUnmounted, ref } from 'vue'
import { hasRole } from '../../session/session'
import SignIn from '../SignIn.vue'
import type { Certainty } from '../../ui/danger/certainty'
import LockedDangers from './LockedDangers.vue'
import { t } from './words'

/** Covers a locked desk. It cannot be closed, except by signing in. */
defineProps<{ dangers: number | null; certainty: Certainty }>()

const dialog = ref<HTMLDialogElement>()
const open = () => dialog.value?.open || dialog.value?.showModal()
// A dialog that the hidden page opens later would take the keyboard. Reopening this one puts it on top again.
const otherDialogs = new MutationObserver(changes => {
  if (changes.some(({ target }) => target !== dialog.value && target.nodeName === 'DIALOG')) dialog.value?.close()
})
onMounted(() => {
  open()
  dialog.value?.querySelector<HTMLElement>(localStorage.login ? '#password' : '#login')?.focus()
  otherDialogs.observe(document.body, { subtree: true, attributeFilter: ['open'] })
})
onUnmounted(() => otherDialogs.disconnect())
</script>

<template>
  <dialog ref="dialog" :aria-label="t.locked" @cancel.prevent @close="open">
    <SignIn unlocks>
      <h2>{{ t.locked }}</h2>
      <p class="soft">{{ t.lockedHow }}</p>
      <LockedDangers v-if="hasRole('dispatcher')" :count="dangers" :certainty="certainty" />
    </SignIn>
  </dialog>
</template>

<style scoped src="../fullScreen.css" />
