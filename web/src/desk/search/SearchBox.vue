<script setup lang="ts">
import { Search } from '@lucide/vue'
import { defineAsyncComponent, nextTick, onMounted, onUnmounted, ref, watch } from 'vue'
import { isLocked } from '../../api/call'
import { ListCasesQueryLimits } from '../../api/lengths'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { describeReach, t } from './boxWords'
import { isSearchOpen, searchText } from './opening'

// The search in the top bar. The dialog and its field load with the page, so no key is lost while the results' code loads.

const SearchResults = defineAsyncComponent(() => import('./SearchResults.vue'))
const dialog = ref<HTMLDialogElement>()
const field = ref<HTMLInputElement>()

async function showDialog() {
  if (!isSearchOpen.value) return dialog.value?.close()
  await nextTick()
  if (!dialog.value?.open) dialog.value?.showModal()
  field.value?.focus()
  field.value?.select()
}
watch(isSearchOpen, showDialog)

/** Unlike `/`, Ctrl-K also works while a field has the focus. */
function openOnCtrlK(event: KeyboardEvent) {
  if (!(event.ctrlKey || event.metaKey) || event.code !== 'KeyK' || isLocked.value) return
  event.preventDefault()
  isSearchOpen.value = true
}
useKeys([{ keys: ['/'], name: () => t.search, handler: () => (isSearchOpen.value = true) }], /* isFallback */ true)
onMounted(() => {
  addEventListener('keydown', openOnCtrlK)
  if (isSearchOpen.value) void showDialog()
})
onUnmounted(() => removeEventListener('keydown', openOnCtrlK))
</script>

<template>
  <div class="search-box unprinted" role="search">
    <button type="button" class="opener" aria-haspopup="dialog" @click="isSearchOpen = true">
      <Search />
      <span>{{ describeReach() }}</span>
      <KeyCap of="/" />
    </button>
    <dialog ref="dialog" :aria-label="t.search" @close="isSearchOpen = false" @click.self="isSearchOpen = false">
      <div v-if="isSearchOpen" class="palette">
        <Search class="glass" />
        <input
          ref="field"
          v-model="searchText"
          autocomplete="off"
          spellcheck="false"
          enterkeyhint="search"
          :aria-label="t.search"
          :placeholder="describeReach()"
          :maxlength="ListCasesQueryLimits.q.maxlength"
        />
        <SearchResults v-if="field" :field="field" />
      </div>
    </dialog>
  </div>
</template>

<style scoped>
.search-box {
  min-width: 0;
}
.opener {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
  width: 100%;
  min-height: var(--touch);
  padding: 0 0.625rem;
  border: 1px solid var(--edge);
  border-radius: var(--round);
  background: var(--paper);
  color: var(--ink-soft);
  text-align: left;
  cursor: text;
}
.opener span {
  flex: 1;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
dialog {
  position: fixed;
  top: calc(var(--above) + 0.5rem);
  width: min(100% - 1rem, 42rem);
  max-width: none;
  max-height: none;
  margin: 0 auto;
  padding: 0;
  overflow: hidden;
  border: 0;
  border-radius: var(--rounder);
  background: var(--paper);
  color: inherit;
  box-shadow: var(--lift);
}
dialog::backdrop {
  background: var(--scrim);
}
.palette {
  display: grid;
  align-items: center;
  grid-template-columns: auto minmax(0, 1fr) auto;
}
.glass {
  width: 1.25rem;
  height: 1.25rem;
  margin: 0 1.125rem 0 1.625rem;
  color: var(--river);
}
input {
  height: 3.5rem;
  padding: 0;
  border: 0;
  outline: 0;
  background: none;
  color: inherit;
  font-size: var(--size-l);
}
</style>
