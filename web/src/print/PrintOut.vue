<script setup lang="ts">
import { computed, onScopeDispose, watch } from 'vue'
import { district, readDistrict } from '../district/district'
import { readNames } from '../district/names'
import PrintButton from './PrintButton.vue'
import { mountedSheetId } from './sheet'

/** A button that prints its content on A4, after `prepare` has loaded what it needs. Each `section` begins a page. */
defineOptions({ inheritAttrs: false })
const props = defineProps<{ label: string; numbered?: boolean; prepare?: (() => Promise<unknown>) | undefined }>()
const sheetId = Symbol()
const isMounted = computed(() => mountedSheetId.value === sheetId)

async function mountSheet(): Promise<void> {
  // The sheet is printed as soon as it is rendered, so its letterhead and issuer must be loaded first.
  // Offline, it is printed without them.
  await Promise.all([props.prepare?.(), readNames(), district.value ?? readDistrict().catch(() => {})])
  mountedSheetId.value = sheetId
}
const syncPageClass = () => document.documentElement.classList.toggle('has-print-out', !!mountedSheetId.value)
watch(mountedSheetId, syncPageClass, { flush: 'sync' })
onScopeDispose(() => {
  if (isMounted.value) mountedSheetId.value = null
  syncPageClass()
})
</script>

<template>
  <PrintButton :prepare="mountSheet" v-bind="$attrs">{{ label }}</PrintButton>
  <Teleport v-if="isMounted" to="body">
    <div class="print-out" :class="{ numbered }"><slot /></div>
  </Teleport>
</template>

<style>
.print-out {
  display: none;
}
@media print {
  @page {
    size: A4;
    margin: 15mm;
  }
  @page numbered {
    @bottom-center {
      content: counter(page) ' / ' counter(pages);
      font-size: 9pt;
    }
  }
  .print-out.numbered {
    page: numbered;
  }
  .has-print-out body > :not(.print-out) {
    display: none;
  }
  .print-out {
    display: block;
    background: #fff;
    color: #000;
    font-size: 14pt;
    overflow-wrap: anywhere;
  }
  .print-out section + section {
    break-before: page;
  }
  .print-out h1 {
    margin: 8mm 0;
    font-size: 22pt;
    text-align: center;
    text-wrap: balance;
  }
  .print-out section > p {
    margin: 4mm 0;
    white-space: pre-wrap;
  }
  .print-out section > svg {
    width: 40mm;
    height: 40mm;
  }
  .print-out table {
    /* At full width, the edge of the page cuts off the right border. */
    width: calc(100% - 0.5mm);
    border-collapse: collapse;
    font-size: 11pt;
  }
  .print-out tr {
    break-inside: avoid;
  }
  .print-out th,
  .print-out td {
    min-width: 16mm;
    padding: 2mm 3mm;
    border: 0.3mm solid #000;
    text-align: left;
  }
}
</style>
