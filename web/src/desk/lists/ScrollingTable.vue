<script setup lang="ts">
/** A table that scrolls sideways where the screen is too narrow for it. */
defineProps<{ label: string; headings: string[]; rows: (string | number)[][]; numeric?: boolean }>()
</script>

<template>
  <div class="scroller" role="region" :aria-label="label" tabindex="0">
    <table class="table" :class="{ numeric }">
      <thead>
        <tr>
          <th v-for="(heading, column) in headings" :key="column" scope="col">{{ heading }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(cells, row) in rows" :key="row">
          <td v-for="(cell, column) in cells" :key="column">
            <slot :cell="cell" :row="row" :column="column">{{ cell }}</slot>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.scroller {
  overflow-x: auto;
  overflow-wrap: normal;
}
th {
  min-width: 3.2em;
}
td {
  white-space: nowrap;
}
</style>
